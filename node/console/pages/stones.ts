// The records that hold certain stones: /stones?origin=CODE, /stones?zone=NAME or /stones?licence=ID.
export {showStones} from '../flows/stones_page';
