import { firstLoad } from './api.js';
import { createRoot } from 'react-dom/client';
import { App } from './App.jsx';
import './app.css';

createRoot(document.getElementById('root')).render(<App firstLoad={firstLoad} />);
